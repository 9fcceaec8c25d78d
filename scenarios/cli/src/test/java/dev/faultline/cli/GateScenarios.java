package dev.faultline.cli;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios that the tests of several gates vary. */
abstract class GateScenarios {
  /** Health checks readmit s1 six seconds after its restart, and its cold cache overloads it. */
  static final String LATE_READMISSION =
      """
      duration: 30s
      system:
        protocol: balancer
        nodes: { servers: 2, balancers: 1 }
        config:
          policy: ring
          queue: 20
          cache: { size: 500, missPenalty: 30ms }
          health: { check: { interval: 1s, timeout: 200ms, unhealthyThreshold: 1, healthyThreshold: 8 } }
          balancers: { attemptTimeout: 900ms, retries: { on: [timeout] } }
      workload: { clients: 2, rate: 200/s, work: 1ms, timeout: 2s, keys: { count: 150 }, mix: { lookup: 100% } }
      measure: { from: 10s }
      faults: [{ at: 14s, for: 2s, crash: { target: s1 } }]
      """;

  /** The customers' money runs out after a few seconds. */
  static final String SOLD_OUT =
      """
      duration: 12s
      system:
        protocol: saga
        nodes: 3
        config:
          services: [payment, shipping]
          steps:
            - { do: charge, undo: refund, at: payment, take: 10 money, of: customer }
            - { do: ship, at: shipping }
      workload: { service: orders, clients: 4, rate: 50/s, open: unlimited, timeout: 2s }
      faults: [{ at: 8s, crash: { target: shipping } }]
      """;

  static final String PAIR =
      """
      duration: 6s
      system: { protocol: primary-backup, nodes: { servers: 2, monitors: 3 } }
      workload: { service: kv, clients: 4, rate: 20/s, mix: { put: 100% }, timeout: 2s }
      checks: [{ writesLost: "<= 0" }]
      """;

  static final String FOUR_SERVERS =
      """
      duration: 30s
      system: { protocol: balancer, nodes: { servers: 4, balancers: 1 } }
      workload: { clients: 2, rate: 100/s, work: 10ms, timeout: 1s }
      """;

  @TempDir Path folder;

  final String run(String scenario, String... settings) {
    return Shell.in(folder)
        .runText(scenario, List.of(), settings)
        .out()
        .replaceAll("\\n {18}", " ");
  }
}
