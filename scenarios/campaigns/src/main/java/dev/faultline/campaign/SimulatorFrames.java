package dev.faultline.campaign;

import dev.faultline.explore.model.ModelNode;
import dev.faultline.explore.monitor.Monitor;
import dev.faultline.explore.search.BreadthFirstSearch;
import dev.faultline.node.Node;
import dev.faultline.simulation.GuardedDeployment;
import dev.faultline.simulation.GuardedProtocol;
import dev.faultline.simulation.Simulation;
import java.util.Optional;

/**
 * Recognizes the simulator in a stack trace, where it calls the code of a system. A frame has only
 * the name of its class, so the names come from class literals, which follow a move or a rename.
 */
final class SimulatorFrames {
  private SimulatorFrames() {}

  /** Returns the kind of code that a frame calls; empty if the frame is not the simulator's. */
  static Optional<Hang.Code> codeCalledBy(StackTraceElement frame) {
    if (isInPackageOf(Node.class, frame) || isInPackageOf(ModelNode.class, frame)) {
      return Optional.of(Hang.Code.HANDLER);
    } else if (isIn(GuardedProtocol.class, frame) || isIn(GuardedDeployment.class, frame)) {
      return Optional.of(Hang.Code.OTHER);
    } else if (isInPackageOf(Simulation.class, frame) || isInPackageOf(Monitor.class, frame)) {
      return Optional.of(Hang.Code.CHECK);
    }
    return Optional.empty();
  }

  static boolean callsSystem(StackTraceElement frame) {
    return codeCalledBy(frame).isPresent();
  }

  static boolean isOfSearch(StackTraceElement frame) {
    return isInPackageOf(BreadthFirstSearch.class, frame);
  }

  /** Includes the nested classes. */
  private static boolean isIn(Class<?> type, StackTraceElement frame) {
    return frame.getClassName().startsWith(type.getName());
  }

  private static boolean isInPackageOf(Class<?> type, StackTraceElement frame) {
    return frame.getClassName().startsWith(type.getPackageName() + ".");
  }
}
