package dev.faultline.protocols.services.callgraph;

import java.util.List;

/**
 * The spans of one request, in the order in which they started; the first is the root.
 *
 * @param dropped the number of further spans that exceeded the limit of a trace
 */
public record SampledTrace(long id, List<Span> spans, int dropped) {

  public SampledTrace {
    spans = List.copyOf(spans);
  }

  public Span root() {
    return spans.getFirst();
  }
}
