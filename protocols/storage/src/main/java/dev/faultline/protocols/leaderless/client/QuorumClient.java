package dev.faultline.protocols.leaderless.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.protocols.leaderless.AuditFact.WriteFailed;
import dev.faultline.protocols.leaderless.AuditFact.WriteIssued;
import dev.faultline.protocols.leaderless.Query;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.RequestOutcome;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.DriverSettings;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Edit;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.data.TimestampGenerator;
import dev.faultline.protocols.leaderless.data.VectorClock;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Append;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Delete;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Get;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Put;
import dev.faultline.protocols.leaderless.staleness.Answered;
import dev.faultline.service.KvResult;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The application: it turns operations into reads and writes, and merges siblings. */
public sealed class QuorumClient implements Client<QuorumMessage, QuorumKvOperation, KvResult> {
  private static final String UNAVAILABLE = "unavailable";

  private final Context<QuorumMessage> context;
  private final QuorumConfig config;
  private final Driver driver;
  private final FreshnessProbe probe;
  private final TimestampGenerator timestamps;

  private QuorumClient(Context<QuorumMessage> context, QuorumClusterSetup setup, Driver driver) {
    this.context = context;
    this.config = setup.config();
    this.driver = driver;
    this.probe = new FreshnessProbe(context, config, driver);
    this.timestamps = new TimestampGenerator(context.clock());
  }

  /** Creates a client with the driver that the configuration selects. */
  public static QuorumClient of(Context<QuorumMessage> context, QuorumClusterSetup setup) {
    Optional<DriverSettings> settings = setup.config().activeDriver();
    return settings.isPresent()
        ? new WithConnections(context, setup, new JavaDriver(context, setup, settings.get()))
        : new QuorumClient(context, setup, new QuorumClientDriver(context, setup));
  }

  /** A class of its own, because the simulator sends resets only to listeners. */
  private static final class WithConnections extends QuorumClient
      implements ConnectionListener<QuorumMessage> {
    private final JavaDriver listener;

    WithConnections(Context<QuorumMessage> context, QuorumClusterSetup setup, JavaDriver driver) {
      super(context, setup, driver);
      this.listener = driver;
    }

    @Override
    public void refused(NodeId peer, QuorumMessage message) {
      listener.onRefused(peer, message);
    }

    @Override
    public void disconnected(NodeId peer) {
      listener.onDisconnected(peer);
    }
  }

  private record Call(
      QuorumKvOperation operation,
      long deadline,
      OperationLabels labels,
      Consumer<Outcome<KvResult>> done) {
    Query query(Optional<ConsistencyLevel> usual) {
      return new Query(
          operation.key(),
          operation.consistency().or(() -> usual),
          operation.work().orElse(Duration.ZERO).toNanos());
    }

    void finish(RequestOutcome status, KvResult result) {
      done.accept(
          switch (status) {
            case OK -> new Outcome.Ok<>(result);
            case UNAVAILABLE -> new Outcome.Failed<>(UNAVAILABLE);
            case TIMEOUT -> new Outcome.Unknown<>();
          });
    }
  }

  @Override
  public void start() {
    driver.start();
  }

  @Override
  public void invoke(QuorumKvOperation operation, Consumer<Outcome<KvResult>> done) {
    invoke(operation, Long.MAX_VALUE, done);
  }

  @Override
  public void invoke(
      QuorumKvOperation operation, long timeoutNanos, Consumer<Outcome<KvResult>> done) {
    invoke(operation, timeoutNanos, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      QuorumKvOperation operation,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<KvResult>> done) {
    Call call = new Call(operation, context.nanoTime() + timeoutNanos, labels, done);
    switch (operation) {
      case Get get ->
          read(call, (status, row) -> call.finish(status, new KvResult.Found(row.value().text())));
      case Put put -> change(call, Edit.Kind.PUT, put.value());
      case Delete delete -> change(call, Edit.Kind.DELETE, "");
      case Append append -> change(call, Edit.Kind.APPEND, append.value());
    }
  }

  private void read(Call call, BiConsumer<RequestOutcome, Row> done) {
    execute(call, call.query(config.readLevel()), Optional.empty(), done);
  }

  private void execute(
      Call call, Query query, Optional<Version> write, BiConsumer<RequestOutcome, Row> done) {
    long sent = context.nanoTime();
    driver.execute(
        new Driver.Request(
            query,
            write,
            /* isProbe= */ false,
            call.deadline(),
            call.labels(),
            (status, row) -> {
              if (status == RequestOutcome.OK) {
                context.report(new Answered(write.isPresent(), context.nanoTime() - sent));
              }
              done.accept(status, row);
            }));
  }

  /** Reads first if the write needs the old value or its vector clock. */
  private void change(Call call, Edit.Kind kind, String text) {
    if (kind != Edit.Kind.APPEND && !config.usesVectorClocks()) {
      write(call, kind, text, Row.EMPTY);
      return;
    }
    read(
        call,
        (status, row) -> {
          if (status == RequestOutcome.OK && context.nanoTime() - call.deadline() < 0) {
            write(call, kind, text, row);
          } else {
            call.done()
                .accept(
                    new Outcome.Failed<>(
                        status == RequestOutcome.UNAVAILABLE ? UNAVAILABLE : "its read timed out"));
          }
        });
  }

  private void write(Call call, Edit.Kind kind, String text, Row read) {
    Query query = call.query(config.writeLevel());
    long timestamp = timestamps.next();
    Version version =
        new Version(
            read.value().edited(driver.nextId(), kind, text, timestamp),
            timestamp,
            Dot.NONE,
            config.usesVectorClocks() ? read.context() : VectorClock.EMPTY);
    context.report(new WriteIssued(query.key(), version, read));
    execute(
        call,
        query,
        Optional.of(version),
        (status, row) -> {
          if (status == RequestOutcome.UNAVAILABLE) {
            context.report(new WriteFailed(query.key(), version.edit()));
          }
          if (status == RequestOutcome.OK) {
            probe.onAcknowledged(query, row.versions().getFirst());
          }
          call.finish(status, new KvResult.Written());
        });
  }

  @Override
  public void receive(NodeId from, QuorumMessage message) {
    driver.receive(from, message);
  }

  private record View(int openRequests) {}

  @Override
  public Record view() {
    return new View(driver.openRequests());
  }
}
