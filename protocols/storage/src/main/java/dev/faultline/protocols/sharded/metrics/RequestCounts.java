package dev.faultline.protocols.sharded.metrics;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.sharded.ShardFact.Redirected;
import dev.faultline.protocols.sharded.ShardFact.RequestServed;
import dev.faultline.protocols.sharded.client.ClientFact.HedgeSent;
import dev.faultline.protocols.sharded.client.ClientFact.QueryAnswered;
import dev.faultline.protocols.sharded.client.ClientFact.ReadStarted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the requests of clients, and where they were served. */
final class RequestCounts {

  /** Sorted wherever its order matters. */
  private final Map<NodeId, Long> served = new HashMap<>();

  private long redirects;
  private long shardReads;
  private long hedges;
  private long queries;
  private long shardsQueried;
  private long answers;
  private long partialAnswers;

  /** Counts a server in the mean load, even if it serves nothing. */
  void addServer(NodeId server) {
    served.putIfAbsent(server, 0L);
  }

  void on(Fact fact, NodeId node) {
    switch (fact) {
      case RequestServed request -> served.merge(node, 1L, Long::sum);
      case Redirected redirect -> redirects++;
      case HedgeSent hedge -> hedges++;
      case ReadStarted read -> {
        shardReads += read.shards();
        if (read.isQuery()) {
          queries++;
          shardsQueried += read.shards();
        }
      }
      case QueryAnswered answer -> {
        answers++;
        partialAnswers += answer.isPartial() ? 1 : 0;
      }
      default -> {}
    }
  }

  boolean hasRedirects() {
    return redirects > 0;
  }

  boolean hasQueries() {
    return queries > 0;
  }

  List<MetricValue> values() {
    long total = served.values().stream().mapToLong(Long::longValue).sum();
    return List.of(
        ShardedStoreMetric.REDIRECTS.exactly(redirects),
        ShardedStoreMetric.LOAD_SKEW.ratio(
            Collections.max(served.values()) * served.size(), total, "no request was served"),
        ShardedStoreMetric.SHARDS_PER_QUERY.ratio(shardsQueried, queries, "there were no queries"),
        ShardedStoreMetric.HEDGE_OVERHEAD.ratio(hedges, shardReads, "there were no reads"),
        ShardedStoreMetric.PARTIAL_ANSWERS.ratio(partialAnswers, answers, "no query was answered"));
  }

  Panel bars() {
    return new Panel.Bars(
        "Requests per server",
        MetricUnit.COUNT,
        served.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(load -> new Panel.Bar(load.getKey().name(), load.getValue().doubleValue()))
            .toList());
  }
}
