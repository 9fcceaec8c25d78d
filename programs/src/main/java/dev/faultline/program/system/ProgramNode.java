package dev.faultline.program.system;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.NodeFailure;
import dev.faultline.node.Releasable;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Termination;
import dev.faultline.node.Timer;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.program.launcher.RemoteProcess;
import dev.faultline.program.wire.Decoder;
import dev.faultline.program.wire.Encoder;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.Input;
import dev.faultline.program.wire.Output;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.program.wire.Response;
import dev.faultline.program.wire.Segment;
import dev.faultline.trace.LogMark;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A server or client that passes each of its events to a process, and carries out what that did.
 */
final class ProgramNode
    implements Client<Segment, Object, Object>, ConnectionListener<Segment>, Releasable {

  /** How often a process that has exited because of a disk fault checks whether it can restart. */
  private static final Duration DISK_POLL = Duration.ofMillis(100);

  /** How long after a disk error a process may exit because of it. */
  private static final Duration DISK_ERROR_GRACE = Duration.ofSeconds(5);

  record View(String main, boolean running) {}

  private final Context<Segment> context;
  private final ProgramConfig config;
  private final ProcessSpec spec;
  private final ClassLoader loader;
  private final LogFacts log;
  private final NodeFiles files;
  private final Timer wake;
  private final Timer restart;
  private long wakeAt;
  private boolean isGivingUp;
  private OptionalLong diskErrorAt = OptionalLong.empty();
  private @Nullable RemoteProcess process;
  private @Nullable Shutdown shutdown;
  private long operation;
  private Consumer<Outcome<Object>> done = outcome -> {};

  ProgramNode(
      Context<Segment> context, ProgramConfig config, ProcessSpec spec, ClassLoader loader) {
    this.context = context;
    this.config = config;
    this.spec = spec;
    this.loader = loader;
    this.files = new NodeFiles(context);
    this.log = new LogFacts(context, config, spec.isClient());
    this.wake = context.timer("timeout", () -> handle(new Input.Wake()));
    this.restart = context.timer("restart", this::start);
  }

  @Override
  public void start() {
    if (diskErrorAt.isPresent() && files.isBroken()) {
      restart.restart(DISK_POLL);
      return;
    }
    context.report(new LogMark("started " + spec.entryPoint()));
    diskErrorAt = OptionalLong.empty();
    isGivingUp = false;
    process = new RemoteProcess();
    if (!spec.isClient()) {
      context.report(new LogFacts.ProcessStarted());
    }
    handle(new Input.Start(spec, files.open(spec)));
  }

  @Override
  public void receive(NodeId from, Segment segment) {
    if (process != null) {
      handle(new Input.Receive(from.name(), segment));
    } else if (!(segment instanceof Segment.Rst)) {
      context.send(from, new Segment.Rst(~segment.socket()));
    }
  }

  @Override
  public void refused(NodeId peer, Segment segment) {
    receive(peer, new Segment.Rst(~segment.socket()));
  }

  @Override
  public void disconnected(NodeId peer) {
    handle(new Input.Disconnect(peer.name()));
  }

  @Override
  public void invoke(Object request, Consumer<Outcome<Object>> callback) {
    invoke(request, Long.MAX_VALUE, callback);
  }

  @Override
  public void invoke(Object request, long timeoutNanos, Consumer<Outcome<Object>> callback) {
    done = callback;
    handle(new Input.Invoke(++operation, Encoder.toText(request), timeoutNanos));
  }

  @Override
  public void stop(Shutdown request) {
    shutdown = request;
    if (process == null) {
      request.exit();
    }
    handle(new Input.Stop());
  }

  private void handle(Input input) {
    if (process == null) {
      return;
    }
    Response response = process.handle(input, context, files.isFull());
    if (response.wakeAt() == Response.NEVER) {
      wake.cancel();
    } else if (!wake.isRunning() || wakeAt != response.wakeAt()) {
      wakeAt = response.wakeAt();
      wake.restart(Math.max(0, wakeAt - context.nanoTime()));
    }
    response.outputs().forEach(this::apply);
  }

  private void apply(Output output) {
    switch (output) {
      case Output.Send send -> context.send(NodeId.of(send.peer()), send.segment());
      case Output.Change change -> files.write(change.change());
      case Output.Sync sync -> sync(sync);
      case Output.DiskError error -> diskErrorAt = OptionalLong.of(context.nanoTime());
      case Output.Log line -> log.report(line.line());
      case Output.Complete completion -> complete(completion);
      case Output.MainThrew thrown ->
          requireSupervised(FailureKind.EXCEPTION, thrown.reason(), thrown.stack());
      case Output.Exiting exiting -> noteGivingUp();
      case Output.Exit exit -> exited(exit);
      case Output.Fail failure -> {
        release();
        throw new NodeFailure(failure.kind().checkName(), failure.reason(), failure.stack());
      }
      case Output.Leak leak -> {}
    }
  }

  @SuppressWarnings("unchecked") // The service checks the result.
  private void complete(Output.Complete completion) {
    if (completion.id() == operation) {
      done.accept((Outcome<Object>) Decoder.fromText(completion.outcome(), loader));
    }
  }

  private void sync(Output.Sync request) {
    RemoteProcess caller = process;
    files.sync(
        request,
        result -> {
          if (Objects.equals(process, caller)) {
            handle(result);
          }
        });
  }

  private void noteGivingUp() {
    isGivingUp |=
        diskErrorAt.isPresent()
            && context.nanoTime() - diskErrorAt.getAsLong() <= DISK_ERROR_GRACE.toNanos();
  }

  private void exited(Output.Exit exit) {
    context.report(new LogMark(exit.reason()));
    release();
    wake.cancel();
    if (shutdown != null) {
      shutdown.exit();
    } else {
      requireSupervised(FailureKind.EXIT, exit.reason(), exit.stack());
      restart.restart(config.restartAfter().orElse(DISK_POLL));
    }
  }

  /**
   * Reports a failure, unless the scenario expects failures or the process is giving up on its
   * disk.
   */
  private void requireSupervised(FailureKind kind, String reason, String stack) {
    noteGivingUp();
    if (config.restartAfter().isEmpty() && shutdown == null && !isGivingUp) {
      release();
      throw new NodeFailure(kind.checkName(), reason, stack);
    }
  }

  @Override
  public void terminated(Termination how) {
    release();
  }

  @Override
  public void release() {
    if (process != null) {
      process.close();
      process = null;
    }
  }

  @Override
  public Record view() {
    return new View(spec.entryPoint(), process != null);
  }
}
