package dev.faultline.reports.page;

import static dev.faultline.reports.page.ReportPageData.micros;
import static java.util.Objects.requireNonNull;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.recording.StateChange;
import dev.faultline.reports.page.ReportPageData.Contents;
import dev.faultline.reports.page.ReportPageData.Details;
import dev.faultline.reports.page.ReportPageData.Facts;
import dev.faultline.reports.page.ReportPageData.Held;
import dev.faultline.reports.page.ReportPageData.Operations;
import dev.faultline.reports.page.ReportPageData.States;
import dev.faultline.reports.story.Account;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the page's text tables: facts, message contents, node states, delays and operations. */
record EventDetailTables(
    Account account, PageEventSelector selection, NodeIndex nodes, StringTable names) {
  /** Longer texts are truncated to this many characters. */
  private static final int MAX_TEXT_LENGTH = 600;

  /** The limit on facts per event: a restarting server may report thousands of similar ones. */
  private static final int MAX_FACTS_PER_EVENT = 100;

  /** A state field that changes at most this often, such as a node's role, keeps every change. */
  private static final int MAX_RARE_CHANGES = 500;

  /** The number of most recent operations whose descriptions the page keeps. */
  private static final int MAX_OPERATIONS = 5_000;

  Details details(String scenario) {
    return new Details(facts(), contents(), states(), held(), operations(), scenario);
  }

  static String shortened(String text) {
    return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "…";
  }

  private Facts facts() {
    Facts facts =
        new Facts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    List<Reported> all = account.recording().facts();
    int next = 0;
    while (next < all.size()) {
      int first = next;
      long event = all.get(first).event();
      while (next < all.size() && all.get(next).event() == event) {
        next++;
      }
      if (selection.details(event)) {
        int kept = Math.min(next, first + MAX_FACTS_PER_EVENT);
        all.subList(first, kept).forEach(fact -> add(facts, fact));
        if (kept < next) {
          String last = facts.words().removeLast();
          facts.words().add(last + ", and " + (next - kept) + " more facts in this event");
        }
      }
    }
    return facts;
  }

  private void add(Facts facts, Reported fact) {
    facts.event().add(fact.event());
    facts.node().add(nodes.of(fact.node()));
    facts.type().add(names.indexOf(fact.fact().getClass().getSimpleName()));
    facts.words().add(shortened(fact.fact().inWords()));
  }

  private Contents contents() {
    Contents contents = new Contents(new ArrayList<>(), new ArrayList<>());
    for (Step step : account.recording().steps()) {
      if (step.content() != null && selection.details(step.event())) {
        contents.event().add(step.event());
        contents.text().add(shortened(step.text()));
      }
    }
    return contents;
  }

  /** A field of one node's state. */
  private static final class Field {
    int changes;

    /** Its latest change, if that has not been written. */
    @Nullable StateChange pending;
  }

  /**
   * Builds the table of changes in node state. A frequently changing field is written only at the
   * events that are kept in detail, each time with its latest value.
   */
  private States states() {
    List<StateChange> changes = account.recording().changes();
    Field[] fields = fieldsOf(changes);
    States states =
        new States(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    List<Field> pending = new ArrayList<>();
    for (int i = 0; i < fields.length; i++) {
      StateChange change = changes.get(i);
      boolean kept = selection.details(change.event());
      if (kept) {
        for (Field field : pending) {
          add(states, change.event(), requireNonNull(field.pending));
          field.pending = null;
        }
        pending.clear();
      }
      if (change.field().isEmpty()) {
        discardPending(pending, change.node());
      }
      if (kept || fields[i].changes <= MAX_RARE_CHANGES) {
        add(states, change.event(), change);
      } else {
        if (fields[i].pending == null) {
          pending.add(fields[i]);
        }
        fields[i].pending = change;
      }
    }
    return states;
  }

  /** Returns the field of each change. */
  private static Field[] fieldsOf(List<StateChange> changes) {
    Map<NodeId, Map<String, Field>> byNode = new HashMap<>();
    Field[] fields = new Field[changes.size()];
    for (int i = 0; i < fields.length; i++) {
      StateChange change = changes.get(i);
      fields[i] =
          byNode
              .computeIfAbsent(change.node(), node -> new HashMap<>())
              .computeIfAbsent(change.field(), name -> new Field());
      fields[i].changes++;
    }
    return fields;
  }

  private static void discardPending(List<Field> pending, NodeId stopped) {
    for (Field field : pending) {
      if (requireNonNull(field.pending).node().equals(stopped)) {
        field.pending = null;
      }
    }
    pending.removeIf(field -> field.pending == null);
  }

  private void add(States states, long event, StateChange change) {
    states.event().add(event);
    states.node().add(nodes.of(change.node()));
    states.field().add(names.indexOf(change.field()));
    states.value().add(shortened(change.text()));
  }

  private Held held() {
    Held held = new Held(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (Recording.Wait wait : account.recording().waits()) {
      if (selection.details(wait.event())) {
        held.event().add(wait.event());
        held.time().add(micros(wait.to() - wait.from()));
        held.why().add(wait.why());
      }
    }
    return held;
  }

  private Operations operations() {
    Operations table = new Operations(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    List<Operation> history = account.result().history();
    int first = Math.max(0, history.size() - MAX_OPERATIONS);
    for (int place = first; place < history.size(); place++) {
      table.place().add(place);
      table.text().add(shortened(account.words(history.get(place))));
      table.result().add(result(history.get(place)));
    }
    return table;
  }

  static String result(Operation operation) {
    return switch (operation.outcome()) {
      case Outcome.Ok<?> ok -> "ok";
      case Outcome.Failed<?> failed -> "failed: " + failed.why();
      case Outcome.Unknown<?> unknown -> "unknown";
    };
  }
}
