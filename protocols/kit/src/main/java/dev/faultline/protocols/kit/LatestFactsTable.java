package dev.faultline.protocols.kit;

import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.stateview.TableShape;
import dev.faultline.stateview.Tone;
import dev.faultline.trace.Fact;
import java.util.List;

/** Draws each node's latest fact of some classes, with a column for each class. */
record LatestFactsTable(List<Class<? extends Fact>> facts) implements StateView.Provider {
  @Override
  public StateView stateView(Shapes shapes) {
    TableShape table =
        shapes.table(
            "Latest facts", facts.stream().map(Class::getSimpleName).toArray(String[]::new));
    return (fact, node) -> {
      for (Class<? extends Fact> type : facts) {
        if (type.isInstance(fact)) {
          table.set(node, type.getSimpleName(), fact.describe(), Tone.NEUTRAL);
        }
      }
    };
  }
}
