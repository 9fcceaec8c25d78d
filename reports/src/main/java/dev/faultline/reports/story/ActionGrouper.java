package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Groups a run's handlers into the candidates for the sentences of a {@link CausalSlice}. */
record ActionGrouper(CausalGraph graph, EventNovelty novelty, EventRanker ranker) {
  /** Returns the groups that have a score, in the order in which they began. */
  List<ActionGroup> groups() {
    Map<Object, List<NodeAction>> groups = new LinkedHashMap<>();
    for (NodeAction action : actions()) {
      Handler first = action.first();
      boolean isFirstStart = first.step().kind() == EventKind.START && !graph.isRestart(first);
      if (action.score() > 0 && !isFirstStart) {
        Object key =
            first.step().kind() == EventKind.MESSAGE && !graph.isLate(first)
                ? List.of(first.step().cause(), novelty.behaviour(first))
                : first.event();
        groups.computeIfAbsent(key, added -> new ArrayList<>()).add(action);
      }
    }
    return groups.values().stream().map(ActionGroup::new).toList();
  }

  private List<NodeAction> actions() {
    List<NodeAction> actions = new ArrayList<>();
    Map<Long, NodeAction> byEvent = new HashMap<>();
    Map<NodeId, Map<List<?>, NodeAction>> sinceRestart = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      if (graph.isRestart(handler)) {
        sinceRestart.remove(handler.node());
      }
      NodeAction action = byEvent.get(handler.step().cause());
      if (action == null || !isPromptSync(handler, action)) {
        action = new NodeAction();
        NodeAction original =
            mayBeRepetition(handler)
                ? sinceRestart
                    .computeIfAbsent(handler.node(), node -> new HashMap<>())
                    .putIfAbsent(inputAndOutput(handler), action)
                : null;
        // If the original's sync changed state, "2 times" would claim that this one's did too.
        if (original != null && original.syncs().stream().noneMatch(Handler::changesState)) {
          original.addRepetition(handler);
          continue;
        }
        actions.add(action);
      }
      action.add(handler, ranker.score(handler));
      byEvent.put(handler.event(), action);
    }
    return actions;
  }

  /** Returns whether a sync can share an action's sentence without reordering state changes. */
  private boolean isPromptSync(Handler sync, NodeAction action) {
    long last = action.handlers().getLast().event();
    return sync.step().kind() == EventKind.SYNC
        && graph.isPrompt(sync.time() - action.first().time())
        && (!sync.changesState()
            || graph.before(sync).stream()
                .takeWhile(each -> each.event() > last)
                .noneMatch(Handler::changesState));
  }

  private boolean mayBeRepetition(Handler handler) {
    return !handler.changesState()
        && handler.step().kind() != EventKind.SYNC
        && !graph.isLateOrDuplicate(handler)
        && !ranker.isInput(handler);
  }

  private List<?> inputAndOutput(Handler handler) {
    return List.of(
        novelty.behaviour(handler),
        Optional.ofNullable(handler.step().peer()),
        Optional.ofNullable(handler.step().content()),
        handler.sent().stream().map(each -> List.of(each.to(), each.content())).toList());
  }
}
