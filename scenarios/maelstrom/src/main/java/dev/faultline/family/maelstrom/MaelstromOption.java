package dev.faultline.family.maelstrom;

import dev.faultline.scenario.ScenarioOptionsPlugin.Option;
import dev.faultline.values.Durations;
import java.util.List;
import java.util.Optional;

/** The options of {@code maelstrom test}, from Maelstrom's {@code core.clj} and Jepsen's CLI. */
enum MaelstromOption {
  BIN(
      "--bin",
      "COMMAND",
      "the node: a program, a script, or a command such as \"python3 node.py\"; fuzz then runs "
          + MaelstromCampaignPlugin.LIMITS.seeds()
          + " seeds, for at most "
          + Durations.words(MaelstromCampaignPlugin.LIMITS.time())),
  ARG("--arg", "WORD", "an argument for the node, as are all words that are no options"),
  WORKLOAD(
      "-w --workload",
      "NAME",
      "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, txn-list-append, txn-rw-register or kafka (default: lin-kv)"),
  NODE_COUNT("--node-count", "N", "the number of nodes (default: 5)"),
  NODES("--nodes", "NAMES", "as many nodes as there are names in this comma-separated list"),
  TIME_LIMIT(
      "--time-limit", "SECONDS", "the virtual time in which clients send requests (default: 60)"),
  RATE("--rate", "N", "the requests per second of all clients together (default: 5)"),
  CONCURRENCY(
      "--concurrency",
      "N",
      "the number of clients; 2n is two for each node (default: 1n; for lin-kv 2n)"),
  LATENCY("--latency", "MILLIS", "the mean latency between servers (default: 0)"),
  LATENCY_DIST("--latency-dist", "NAME", "constant, uniform or exponential (default: constant)"),
  NEMESIS("--nemesis", "FAULTS", "a comma-separated list of partition, kill and pause, or none"),
  NEMESIS_INTERVAL(
      "--nemesis-interval",
      "SECONDS",
      "the mean length of a fault, and of the time between two (default: 10)"),
  TOPOLOGY(
      "--topology",
      "NAME",
      "for broadcast: grid, line, total, tree, tree2, tree3 or tree4 (default: grid)"),
  CONSISTENCY_MODELS(
      "--consistency-models",
      "MODELS",
      "for transactions: the isolation levels to check (default: strict-serializable)"),
  JEPSEN_COMPATIBLE(
      "--jepsen-compatible",
      "",
      "for transactions and lin-kv: gives Maelstrom's verdict, which passes some violations, such as a read of a value that nobody wrote"),
  AVAILABILITY(
      "--availability",
      "SHARE",
      "the share of requests that must succeed: total, or a number from 0 to 1"),
  KEY_COUNT(
      "--key-count",
      "N",
      "for transactions and kafka: the number of keys in use at a time (default: 10)"),
  MAX_TXN_LENGTH(
      "--max-txn-length", "N", "the most reads and writes in a transaction (default: 4)"),
  MAX_WRITES_PER_KEY(
      "--max-writes-per-key",
      "N",
      "the number of writes after which a key is replaced (default: 16)"),
  LOG_STDERR("--log-stderr", "", "says where the nodes' standard error is"),
  LOG_NET_SEND("--log-net-send", "", "says where the messages are"),
  LOG_NET_RECV("--log-net-recv", "", "the same");

  private final String names;
  private final String label;
  private final String description;

  MaelstromOption(String names, String label, String description) {
    this.names = names;
    this.label = label;
    this.description = description;
  }

  Option option() {
    return new Option(
        List.of(names.split(" ")),
        Optional.of(label).filter(text -> !text.isEmpty()),
        this == ARG,
        description);
  }

  @Override
  public String toString() {
    return option().name();
  }
}
