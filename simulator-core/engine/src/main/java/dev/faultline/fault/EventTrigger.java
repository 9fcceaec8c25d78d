package dev.faultline.fault;

/** An event of a node that can start a fault. */
public sealed interface EventTrigger permits FactTrigger, MessageTrigger, CallTrigger {
  /** Returns its name in messages and in the ids of faults. */
  String name();
}
