package dev.faultline.protocols.transactions.commitment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.BankOperation;
import dev.faultline.protocols.transactions.BankResult;
import dev.faultline.protocols.transactions.BankTransactionMapper;
import dev.faultline.protocols.transactions.Found;
import dev.faultline.protocols.transactions.KvTransactionMapper;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.TxnOperation;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.TransactionReply.AskElsewhere;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Busy;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Done;
import dev.faultline.protocols.transactions.commitment.TransactionWire.Request;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TransactionClientTest {
  private static final NodeId FIRST = NodeId.of("n1");
  private static final NodeId SECOND = NodeId.of("n2");
  private static final NodeId THIRD = NodeId.of("n3");
  private static final Duration SILENCE = Duration.ofMillis(500);

  private final FakeContext<Record> context = new FakeContext<>("c1");
  private final List<Outcome<Found>> outcomes = new ArrayList<>();

  /** Requests and replies travel as they are. */
  private static final class Plain implements TransactionWire<Record> {
    @Override
    public Record request(Request request) {
      return request;
    }

    @Override
    public Optional<TransactionReply> reply(Record message) {
      return message instanceof TransactionReply reply ? Optional.of(reply) : Optional.empty();
    }
  }

  /** A life of the client begins, and it reads a key. */
  private TransactionClient<Record, TxnOperation, Found> read(String key, NodeId... coordinators) {
    TransactionClient<Record, TxnOperation, Found> client =
        new TransactionClient<>(
            context,
            List.of(coordinators),
            new Plain(),
            new TransactionClient.Patience(SILENCE, DurationRange.parse("5ms..30ms")),
            new KvTransactionMapper());
    client.start();
    client.invoke(new TxnOperation.Read(List.of(key)), outcomes::add);
    return client;
  }

  private Request asked() {
    return (Request) context.takeSent().getLast().message();
  }

  private List<String> whomItAsked() {
    return context.takeSent().stream().map(Sent::to).toList();
  }

  private static Done done(Request request, String key, String value) {
    List<Seen> seen = List.of(new Seen(key, Optional.of(value)));
    return new Done(request.life(), request.number(), Optional.of(seen));
  }

  @Test
  @DisplayName("what an earlier life asked for is no answer")
  void answersToEarlierLives() {
    read("a", FIRST);
    Request earlier = asked();
    TransactionClient<Record, TxnOperation, Found> client = read("b", FIRST);
    Request present = asked();

    client.receive(FIRST, done(earlier, "a", "old"));
    assertThat(outcomes).isEmpty();

    client.receive(FIRST, done(present, "b", "new"));
    assertThat(outcomes).containsExactly(new Outcome.Ok<>(new Found(List.of(Optional.of("new")))));
  }

  @Test
  @DisplayName("a transaction stays as old as it ever was, whichever attempt is reported last")
  void keepsItsAge() {
    TransactionClient<Record, TxnOperation, Found> client = read("a", FIRST);
    Request request = asked();
    for (long age : List.of(5L, 9L)) {
      client.receive(FIRST, new Busy(request.life(), request.number(), new Txid(1, age)));
      context.timer("retry").fire();
      assertThat(asked().age()).contains(new Txid(1, 5));
    }
  }

  @Test
  @DisplayName("when a coordinator is silent, the next one gets the same request")
  void asksTheNext() {
    TransactionClient<Record, TxnOperation, Found> client = read("a", FIRST, SECOND);
    Request request = asked();
    client.receive(FIRST, new Busy(request.life(), request.number(), new Txid(1, 5)));
    context.timer("retry").fire();
    assertThat(context.takeSent()).extracting(Sent::to).containsExactly("n1");

    context.timer("retry").fire();
    Request again = new Request(request.life(), 1, Optional.of(new Txid(1, 5)), request.items());
    assertThat(context.takeSent()).containsExactly(new Sent<>("n2", again));
  }

  @Test
  @DisplayName("later transactions begin with whoever answered the last one")
  void remembersWhoAnswered() {
    TransactionClient<Record, TxnOperation, Found> client = read("a", FIRST, SECOND, THIRD);
    context.timer("retry").fire();
    client.receive(SECOND, done(asked(), "a", "v"));
    client.invoke(new TxnOperation.Read(List.of("b")), outcomes::add);
    assertThat(whomItAsked()).containsExactly("n2");
  }

  @Test
  @DisplayName("who does not coordinate is left for the next one after a back-off, and once")
  void looksElsewhere() {
    TransactionClient<Record, TxnOperation, Found> client = read("a", FIRST, SECOND, THIRD);
    Request request = asked();
    AskElsewhere refusal = new AskElsewhere(request.life(), request.number());
    client.receive(FIRST, refusal);
    client.receive(FIRST, refusal);
    assertThat(whomItAsked()).isEmpty();
    assertThat(context.timer("retry").delayNanos()).isBetween(5_000_000L, 30_000_000L);

    context.timer("retry").fire();
    assertThat(whomItAsked()).containsExactly("n2");
  }

  @Test
  @DisplayName("who was silent is asked again in passing when another one does not coordinate")
  void triesTheSilentAgain() {
    TransactionClient<Record, TxnOperation, Found> client = read("a", FIRST, SECOND);
    context.timer("retry").fire();
    Request request = asked();
    client.receive(SECOND, new AskElsewhere(request.life(), request.number()));
    assertThat(whomItAsked()).containsExactly("n1");

    client.receive(FIRST, done(request, "a", "v"));
    assertThat(outcomes).hasSize(1);
  }

  @Test
  void itReportsEachRequestAndWhetherItTookEffect() {
    TransactionClient<Record, BankOperation, BankResult> client =
        new TransactionClient<>(
            context,
            List.of(FIRST),
            new Plain(),
            new TransactionClient.Patience(SILENCE, DurationRange.parse("5ms..30ms")),
            new BankTransactionMapper());
    List<Outcome<BankResult>> results = new ArrayList<>();
    client.start();
    client.invoke(new BankOperation.Transfer("a", "b", 1), results::add);
    Session session = new Session(context.self(), asked().life());
    assertThat(client.view()).hasToString("View[operations=1, waiting=true]");

    client.receive(FIRST, new Done(session.life(), 1, Optional.empty()));
    context.runFor(SILENCE.multipliedBy(2));

    assertThat(context.facts())
        .containsExactly(new RequestStarted(session, 1), new Answered(session, 1, false));
    assertThat(results).containsExactly(new Outcome.Ok<>(new BankResult.Transferred(false)));
    assertThat(context.takeSent()).isEmpty();
  }
}
