package dev.faultline.node;

import dev.faultline.values.NodeId;
import dev.faultline.work.CpuLimits;

/**
 * Lets a node, the host, create further nodes during a run. A container has its own address, and
 * its host's location. Crashes, pauses, slowdowns, clock drift and link faults of the host apply to
 * its containers too. Messages between a host and its own containers bypass the network.
 *
 * @param <M> the messages of the protocol
 */
public interface ContainerRuntime<M> {

  /**
   * Returns the runtime of the node that owns a context.
   *
   * @param cores the cores that its containers share; the same in every incarnation
   */
  static <M> ContainerRuntime<M> of(Context<M> host, int cores) {
    return NodeIncarnationContext.of(host).machine().containers(cores);
  }

  /** Returns whether a context belongs to the incarnation that started with the run. */
  static boolean isFirstIncarnation(Context<?> context) {
    return NodeIncarnationContext.of(context).machine().incarnation() == 1;
  }

  /**
   * Creates a stopped container, or returns the one of this name that the host already has. If that
   * has been removed, it cannot start again.
   *
   * @param group the name under which faults target it together with its replicas
   */
  ContainerHandle<M> create(NodeId id, NodeId group, CpuLimits limits);

  /**
   * Returns the virtual time, for measurements only: a real program has just its drifting clock.
   */
  static long virtualNanos(Context<?> context) {
    return NodeIncarnationContext.of(context).machine().virtualNanos();
  }

  /** Returns whether a partition separates a node from a peer, for measurements only. */
  static boolean isCutOff(Context<?> context, NodeId peer) {
    Machine<?> machine = NodeIncarnationContext.of(context).machine();
    return machine.world().network().isCutEitherWay(machine, peer);
  }
}
