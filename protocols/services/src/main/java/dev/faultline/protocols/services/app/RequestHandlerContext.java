package dev.faultline.protocols.services.app;

import dev.faultline.node.ContainerContext;
import dev.faultline.node.Context;
import dev.faultline.order.Release;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.ServicesMessage;
import java.util.Optional;

/**
 * What the requests of one process share.
 *
 * @param waits runs the continuation of each request that waits without CPU
 */
record RequestHandlerContext(
    Context<ServicesMessage> context,
    ContainerContext process,
    Release release,
    DownstreamClients callers,
    Tracer tracer,
    TimerQueue<Runnable> waits,
    Optional<ReadThroughCache> cache) {}
