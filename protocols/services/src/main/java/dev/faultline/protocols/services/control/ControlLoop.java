package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesRules;
import dev.faultline.protocols.services.plan.Plan;
import dev.faultline.protocols.services.watch.ApiWatch;
import dev.faultline.protocols.services.watch.ClusterState;

/** What the controllers of the controller manager share. */
record ControlLoop(
    Context<ServicesMessage> context,
    Plan plan,
    ServicesRules rules,
    ClusterState state,
    PodTimes times,
    ApiWatch watch) {}
