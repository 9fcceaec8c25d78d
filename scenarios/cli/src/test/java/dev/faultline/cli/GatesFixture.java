package dev.faultline.cli;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Scenarios that go badly, and a shell that runs them. */
abstract class GatesFixture {
  /** 80 writes are due, 60 of them while the only backup is down and no write is accepted. */
  static final String BLOCKED_STORE =
      """
      duration: 8s
      system: { protocol: primary-backup, nodes: { servers: 2, monitors: 3 }, config: { minInSync: 2 } }
      workload: { service: kv, clients: 2, rate: 10/s, arrivals: constant, mix: { put: 100% }, timeout: 20s }
      faults: [{ at: 2s, crash: { target: n2 } }]
      checks: [{ availability: { atLeast: 99% } }]
      """;

  /** The server can do 40 requests a second and is offered 80. */
  static final String OVERLOAD =
      """
      duration: 10s
      system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
      workload: { clients: 4, open: 1, work: 25ms, rate: 80/s, arrivals: constant, timeout: 500ms }
      checks: [{ availability: { atLeast: 99% } }]
      """;

  /** The holder of a lock with a lease of 6 s dies. */
  static final String DEAD_HOLDER =
      """
      duration: 30s
      system: { protocol: lock, nodes: 3, config: { lease: 6s, heartbeat: 1500ms } }
      workload: { service: locks, clients: 4, rate: 2/s, keys: { count: 1 }, work: 100ms, timeout: 20s }
      faults: [{ on: { fact: Locked, node: c1, nth: 3, after: 20ms }, crash: { target: c1 } }]
      checks: [{ timeToRecover: "< 3s" }]
      """;

  /** For two seconds of a hundred, one server of two takes twenty times as long. */
  static final String BRIEF_SLOWNESS =
      """
      duration: 100s
      system: { protocol: balancer, nodes: 2, config: { workers: 16, policy: round-robin } }
      workload: { clients: 2, rate: 20/s, arrivals: constant, work: 10ms, timeout: 1s }
      faults: [{ at: 9s, for: 2s, slow: { target: s1, factor: 20x } }]
      """;

  /** Each server is busy for 30 % of the time. */
  static final String THREE_SERVERS =
      """
      duration: 20s
      system: { protocol: balancer, nodes: { servers: 3, balancers: 1 }, config: { policy: round-robin } }
      workload: { clients: 2, rate: 90/s, work: 10ms, timeout: 500ms }
      """;

  /** A setting for {@link #THREE_SERVERS} under which a slow request is executed twice. */
  static final String RETRY_ON_TIMEOUT =
      "system.config={ policy: round-robin, workers: 16, balancers: { attemptTimeout: 200ms, retries: { on: [timeout] } } }";

  /** The first election outlasts the timeout of the first operations. */
  static final String SLOW_ELECTION =
      """
      duration: 12s
      system: { protocol: raft, nodes: 3, config: { electionTimeout: 1500ms..2s } }
      workload: { service: kv, clients: 3, rate: 40/s, open: unlimited, timeout: 500ms }
      checks: [{ availability: { atLeast: 100% } }, { latency: { max: "< 200ms", window: 4s } }]
      """;

  @TempDir Path folder;

  Answer run(String scenario, String... settings) {
    return Shell.in(folder).runText(scenario, List.of("--json"), settings);
  }

  JsonNode result(String scenario, String... settings) {
    return JsonMapper.shared().readTree(run(scenario, settings).out());
  }

  String verdict(String scenario, String... settings) {
    return Verdicts.of(result(scenario, settings));
  }
}
