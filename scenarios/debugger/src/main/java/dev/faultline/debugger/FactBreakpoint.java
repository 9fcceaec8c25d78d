package dev.faultline.debugger;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** A breakpoint on the fact class with this simple name, at one node or, if empty, at any. */
record FactBreakpoint(String name, Optional<NodeId> node) {
  boolean isMetBy(Fact fact, NodeId reporter) {
    return fact.getClass().getSimpleName().equals(name) && node.map(reporter::equals).orElse(true);
  }

  @Override
  public String toString() {
    return node.map(who -> who + " ").orElse("") + name;
  }
}
