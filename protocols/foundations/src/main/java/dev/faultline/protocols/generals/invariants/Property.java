package dev.faultline.protocols.generals.invariants;

/** What the protocol {@code generals} promises. */
enum Property {
  AGREEMENT(
      "agreement",
      "Loyal lieutenants must obey the same order (IC1). Otherwise some of them attack while the others retreat."),
  VALIDITY(
      "validity",
      "Loyal lieutenants must obey the order of a loyal commander (IC2). Otherwise the traitors choose what the others do."),
  TERMINATION(
      "termination",
      "A general must decide after the last round, whatever is missing. Otherwise a traitor can block it by sending nothing."),
  CLIENT_RESULT(
      "client-result",
      "A client must learn an order that a loyal general decided. Otherwise traitors mislead it although the loyal generals agree."),
  MESSAGE_COUNT(
      "message-count",
      "The algorithm fixes how many messages a general sends. Any other number means that relays are missing or repeated.");

  final String checkName;
  final String reason;

  Property(String name, String reason) {
    this.checkName = "generals/" + name;
    this.reason = reason;
  }
}
