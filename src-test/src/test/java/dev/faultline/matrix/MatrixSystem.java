package dev.faultline.matrix;

import dev.faultline.scenario.Protocols;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A small scenario without faults, which is one row of the fault matrix.
 *
 * @param system the keys of the section {@code system}
 * @param sections further top-level keys
 * @param seconds when the fault begins; it lasts as long, and the run three times as long
 * @param targets those beside the ones that every system has, and beside its groups
 */
record MatrixSystem(
    String name, String system, String sections, int seconds, List<String> targets) {
  /** The service of the row {@code services} that nothing calls. */
  static final String UNCALLED = "unused";

  private static final String LOAD = "workload: { clients: 2, rate: 20/s }";
  private static final String SLOW_LOAD = "workload: { clients: 2, rate: 5/s, timeout: 20s }";

  private static final Map<String, MatrixSystem> SPECIAL =
      Map.of(
          "kafka",
          new MatrixSystem("kafka", "protocol: kafka", SLOW_LOAD, 4, List.of("b3")),
          "stream",
          new MatrixSystem("stream", "protocol: stream", SLOW_LOAD, 4, List.of()),
          "mapreduce",
          new MatrixSystem(
              "mapreduce", "protocol: mapreduce", "workload: { clients: 1 }", 15, List.of()),
          "block-store",
          new MatrixSystem("block-store", "protocol: block-store", SLOW_LOAD, 4, List.of()),
          "services",
          new MatrixSystem(
              "services",
              """
              protocol: services, config: {
                ingress: { routes: { api: 100% } },
                monitoring: { scrape_interval: 1s, slo: 99% },
                services: {
                  api: { replicas: 2, endpoints: { get: { cpu: 1ms, calls: [db] } } },
                  db: { database: true, endpoints: { query: { cpu: 0s, wait: 20ms } } },
                  unused: { livenessProbe: { periodSeconds: 1, endpoint: list }, endpoints: { list: { cpu: 1ms } } } } }\
              """,
              SLOW_LOAD,
              4,
              List.of(
                  "api",
                  "api-1",
                  "db",
                  UNCALLED,
                  "kube-apiserver",
                  "kube-scheduler",
                  "image-registry",
                  "monitoring")));

  private static final List<MatrixSystem> VARIANTS =
      List.of(
          new MatrixSystem(
              "raft with a spare",
              "protocol: raft, spares: 1, upgrade: { heartbeat: 30ms }",
              LOAD,
              1,
              List.of("spare")),
          new MatrixSystem(
              "raft over TCP", "protocol: raft", LOAD + "\nnetwork: { tcp: true }", 1, List.of()),
          new MatrixSystem(
              "raft with a service time",
              "protocol: raft, serviceTime: 100us",
              LOAD + "\ndisk: { sync: 0s }",
              1,
              List.of()),
          new MatrixSystem(
              "cached store",
              "protocol: sharded-store, nodes: { servers: 3, caches: 2 }, config: { cache: true }",
              LOAD,
              1,
              List.of("m1")));

  /**
   * Returns a row for each installed protocol, and some for settings that change what faults do.
   */
  static List<MatrixSystem> all(Protocols protocols) {
    List<MatrixSystem> rows = new ArrayList<>();
    for (String name : protocols.names()) {
      // These run a user's program, on the same machines as the other protocols.
      if (!List.of("maelstrom", "program").contains(name)) {
        rows.add(
            SPECIAL.getOrDefault(
                name, new MatrixSystem(name, "protocol: " + name, LOAD, 1, List.of())));
      }
    }
    rows.addAll(VARIANTS);
    return rows;
  }

  /** Returns the scenario with one effect, or without a fault if that is empty. */
  String yaml(String effect) {
    String fault =
        effect.isEmpty() ? "" : "{ at: %ds, for: %ds, %s }".formatted(seconds, seconds, effect);
    return """
    duration: %ds
    recovery: false
    system: { %s }
    %s
    faults: [%s]
    """
        .formatted(3 * seconds, system, sections, fault);
  }

  @Override
  public String toString() {
    return name;
  }
}
