package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;

/**
 * Describes the facts and the headline of a violation. Of a repeated request it says only what the
 * node reported, because the facts do not show whether the request took effect twice.
 */
final class FactDescriber {
  private final SliceContext context;
  private final ContentFormatter formatter;

  FactDescriber(SliceContext context, ContentFormatter formatter) {
    this.context = context;
    this.formatter = formatter;
  }

  /** Describes a fact, as a phrase that follows its node's name. */
  String words(Reported fact) {
    return formatter.fact(fact.fact())
        + earlierReport(fact).map(report -> ", having already reported " + report).orElse("");
  }

  /** Returns a violation's headline, with an earlier fact about a request that it cites. */
  String headline(Violation violation) {
    List<Fact> facts = context.graph().facts().map(Reported::fact).toList();
    String text = ViolationMessageTimeEditor.abbreviated(violation.headline());
    Optional<String> earlier =
        context
            .graph()
            .facts()
            .filter(fact -> context.criterion().deciding().contains(fact.event()))
            .filter(fact -> context.criterion().contents().contains(fact.fact()))
            .flatMap(fact ->
                earlierReport(fact).stream()
                    .map(report -> "; " + fact.node() + " had already reported " + report))
            .findFirst();
    // Only the text of a record has brackets, and the search for it is expensive.
    return (text.contains("[") ? formatter.abbreviated(text, facts) : text) + earlier.orElse("");
  }

  /** Returns {@code "Applied for c1#3 at 0.328 s"} if a fact repeats one of an earlier event. */
  private Optional<String> earlierReport(Reported fact) {
    return context
        .repeatedRequests()
        .of(fact)
        .filter(repetition -> repetition.first().event() < fact.event())
        .map(repetition ->
            fact.fact().getClass().getSimpleName()
                + " for "
                + formatter.of(repetition.request())
                + " at "
                + NumberFormats.moment(repetition.first().time()));
  }
}
