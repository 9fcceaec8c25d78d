package dev.faultline.reports.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.ReportPageData.Contents;
import dev.faultline.reports.page.ReportPageData.Details;
import dev.faultline.reports.page.ReportPageData.Facts;
import dev.faultline.reports.page.ReportPageData.Held;
import dev.faultline.reports.page.ReportPageData.Operations;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.List;

/** Builds the page's text tables: facts, message contents, delays and operations. */
record EventDetailTables(
    ExplanationInput account, PageEventSelector selection, NodeIndex nodes, StringTable names) {
  /** Longer texts are truncated to this many characters. */
  private static final int MAX_TEXT_LENGTH = 600;

  /** The limit on facts per event: a restarting server may report thousands of similar ones. */
  private static final int MAX_FACTS_PER_EVENT = 100;

  /** The number of most recent operations whose descriptions the page keeps. */
  private static final int MAX_OPERATIONS = 5_000;

  Details details(
      List<String> stateTexts,
      List<String> shapeTexts,
      List<ReportPageData.MomentData> operationStories,
      String scenario) {
    return new Details(
        selection.detailedRanges(),
        facts(),
        contents(),
        stateTexts,
        held(),
        operations(),
        shapeTexts,
        operationStories,
        scenario);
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
    facts.words().add(shortened(fact.fact().describe()));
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
