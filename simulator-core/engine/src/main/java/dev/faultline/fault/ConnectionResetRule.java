package dev.faultline.fault;

import dev.faultline.network.Endpoint;
import dev.faultline.network.LinkFilter;
import dev.faultline.network.ResponseRule;
import dev.faultline.network.ResponseRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits for the response that a {@link ConnectionReset} selects. */
final class ConnectionResetRule implements ResponseRule, Effects.Undo {
  private final ResponseRules rules;
  private final LinkFilter requests;
  private final ConnectionReset fault;
  private final Consumer<FaultEnd> whenOver;
  private boolean matched;

  ConnectionResetRule(
      ResponseRules rules,
      LinkFilter requests,
      ConnectionReset fault,
      Consumer<FaultEnd> whenOver) {
    this.rules = rules;
    this.requests = requests;
    this.fault = fault;
    this.whenOver = whenOver;
  }

  @Override
  public boolean resets(Endpoint requester, Endpoint responder, int port) {
    if (!requests.covers(requester, responder) || fault.port().orElse(port) != port) {
      return false;
    }
    matched = true;
    ConnectionReset hit =
        new ConnectionReset(List.of(requester.id()), List.of(responder.id()), Optional.of(port));
    whenOver.accept(
        hit.equals(fault)
            ? FaultEnd.COMPLETED
            : new FaultEnd(FaultEnd.Kind.COMPLETED, "hit " + hit.connections()));
    return true;
  }

  @Override
  public void run(long cause) {
    rules.remove(this);
  }

  @Override
  public String skipped() {
    return matched ? "" : "no response was sent on a matching connection";
  }
}
