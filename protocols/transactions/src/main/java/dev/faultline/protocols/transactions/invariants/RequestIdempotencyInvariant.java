package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client's request takes effect at most once, however often it is retried, and the response
 * matches the outcome. Attempts without effect may be repeated.
 */
public final class RequestIdempotencyInvariant extends RootCauseInvariant {
  private final Function<Fact, Optional<Progress>> progress;

  // Never iterated.
  private final Map<Key, Request> requests = new HashMap<>();
  private final Map<Txid, Request> attempts = new HashMap<>();

  public enum Stage {
    /**
     * The attempt has begun and will be completed or compensated, so the request must not be
     * attempted again.
     */
    BEGUN,
    /** The attempt took effect. */
    DONE,
    /** The attempt was aborted or compensated. */
    UNDONE
  }

  /** The stage that an attempt has reached, according to one fact. */
  public record Progress(Txid id, Stage stage) {}

  private record Key(Session session, long number) {
    @Override
    public String toString() {
      return "request " + number + " of " + session.client();
    }
  }

  private static final class Request {
    private final Key key;

    /** The attempt that takes effect; {@code begun} and {@code ended} are its facts. */
    private @Nullable Txid id;

    private @Nullable Sighting begun;
    private @Nullable Sighting ended;
    private boolean done;
    private @Nullable Sighting answer;

    Request(Key key) {
      this.key = key;
    }
  }

  /** {@code facts} must list every class of fact that {@code progress} reads. */
  public RequestIdempotencyInvariant(
      String protocol,
      List<Class<? extends Fact>> facts,
      Function<Fact, Optional<Progress>> progress) {
    super(
        protocol + "/once-per-request",
        "A client retries a request until it gets a response, and relies on that response."
            + " A server that does not deduplicate the retry charges twice.",
        Stream.<Class<? extends Fact>>concat(Stream.of(RequestFact.class), facts.stream())
            .toList());
    this.progress = progress;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return progress
        .apply(fact)
        .map(its ->
            new FactAssertion(
                its.id().toString(), its.stage() == Stage.UNDONE ? "no effect" : "effect"));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Attempted attempt -> attempts.put(attempt.id(), request(attempt));
      case Answered answer -> {
        Request request = request(answer);
        request.answer = verdicts.sighting();
        compare(request, verdicts);
      }
      default -> progress.apply(fact).ifPresent(its -> advance(its, verdicts));
    }
  }

  private Request request(RequestFact fact) {
    return requests.computeIfAbsent(new Key(fact.session(), fact.number()), Request::new);
  }

  private void advance(Progress now, Verdicts verdicts) {
    Request request = attempts.get(now.id());
    if (request == null || (now.stage() == Stage.UNDONE && !now.id().equals(request.id))) {
      return;
    }
    if (request.id == null || request.begun == null) {
      request.id = now.id();
      request.begun = verdicts.sighting();
    } else if (!request.id.equals(now.id())) {
      verdicts.violated(
          List.of(request.begun, verdicts.sighting()),
          ViolationMessage.of(
              "%s was executed twice, as %s and as %s", request.key, request.id, now.id()));
      return;
    }
    if (now.stage() != Stage.BEGUN && request.ended == null) {
      request.ended = verdicts.sighting();
      request.done = now.stage() == Stage.DONE;
      compare(request, verdicts);
    }
  }

  private static void compare(Request request, Verdicts verdicts) {
    if (request.answer != null
        && request.ended != null
        && request.id != null
        && ((Answered) request.answer.fact()).tookEffect() != request.done) {
      verdicts.violated(
          inOrder(request.answer, request.ended),
          request.done
              ? ViolationMessage.of(
                  "%s was reported as failed, but took effect as %s", request.key, request.id)
              : ViolationMessage.of(
                  "%s was reported as successful, but %s was rolled back",
                  request.key, request.id));
    }
  }
}
