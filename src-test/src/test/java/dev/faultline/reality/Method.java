package dev.faultline.reality;

/** A way to balance, in nginx's words and in a scenario's. */
enum Method {
  ROUND_ROBIN("round robin", "", "weighted-round-robin"),
  LEAST_CONN("`least_conn`", "least_conn;", "least-requests"),
  RANDOM_TWO("`random two`", "random two least_conn;", "random-two");

  final String title;
  final String directive;
  final String policy;

  Method(String title, String directive, String policy) {
    this.title = title;
    this.directive = directive;
    this.policy = policy;
  }
}
