package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Handler;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the rest of a quorum: a node acts on its last reply, which may matter least. */
record QuorumReplyFinder(CausalGraph graph) {
  /** The most events from a request to its reply: receipt, two syncs, and the request itself. */
  private static final int MAX_ROUND_TRIP = 4;

  /** Returns the other nodes' earlier replies to the same request, after which the node waited. */
  List<Handler> before(Handler reply) {
    Optional<Long> request = request(reply);
    return graph.before(reply).stream()
        .takeWhile(each -> request.filter(event -> each.event() > event).isPresent())
        .filter(each -> each.step().type().equals(reply.step().type()))
        .filter(each -> !Objects.equals(each.step().peer(), reply.step().peer()))
        .filter(each -> each.sent().isEmpty() && request(each).equals(request))
        .toList()
        .reversed();
  }

  /** Returns the event on a handler's own node that is among its nearest causes. */
  private Optional<Long> request(Handler reply) {
    return Stream.iterate(
            graph.cause(reply), Optional::isPresent, each -> each.flatMap(graph::cause))
        .limit(MAX_ROUND_TRIP)
        .flatMap(Optional::stream)
        .filter(each -> each.node().equals(reply.node()))
        .findFirst()
        .map(Handler::event);
  }
}
