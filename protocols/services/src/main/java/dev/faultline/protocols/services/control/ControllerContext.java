package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.ApiWatch;
import dev.faultline.protocols.services.watch.ClusterState;

/** What the controllers of the controller manager share. */
record ControllerContext(
    Context<ServicesMessage> context,
    ResolvedCallGraph plan,
    KubernetesSafetyRules rules,
    ClusterState state,
    PodTransitionTimes times,
    ApiWatch watch) {}
