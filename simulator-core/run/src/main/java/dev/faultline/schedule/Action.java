package dev.faultline.schedule;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.values.NodeId;

/** What a step of a schedule does. */
public sealed interface Action {
  /** Returns the node on which it acts; for a message, the receiver. */
  NodeId node();

  /** Starts a node that is down. */
  record Start(NodeId node) implements Action {}

  /** Makes a client invoke its next listed operation. */
  record Invoke(NodeId node) implements Action {}

  /** Ends a client's open operation with an unknown outcome, as its timeout would. */
  record Abandon(NodeId node) implements Action {}

  /** Completes the oldest pending sync of a node. */
  record Sync(NodeId node) implements Action {}

  /** Advances the clock of a node by {@link ScheduledClock#PAUSE}, without firing a timer. */
  record Pause(NodeId node) implements Action {}

  /**
   * Fires a running timer.
   *
   * @param nth from 1, among the node's running timers of that name, in the order of their start
   */
  record Fire(NodeId node, String timer, int nth) implements Action {}

  /** Crashes a node, as a power loss does. */
  record Crash(NodeId node, CrashOutcome outcome) implements Action {}

  /** Decides the fate of a message in flight. */
  record Transmit(Fate fate, MessageSelector message) implements Action {
    @Override
    public NodeId node() {
      return message.to();
    }
  }

  enum Fate {
    DELIVER,
    /** It is delivered, and stays in flight. */
    DUPLICATE,
    DROP
  }
}
