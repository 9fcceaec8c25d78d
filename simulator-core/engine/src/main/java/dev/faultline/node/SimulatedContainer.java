package dev.faultline.node;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Receiver;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import dev.faultline.work.ContainerCpu;
import dev.faultline.work.CpuLimits;
import dev.faultline.work.HostCpu;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A container: a machine that its host starts and stops. The public methods beyond {@link
 * ContainerHandle} are for fault injection.
 *
 * @param <M> the messages of the protocol
 */
public final class SimulatedContainer<M> implements ContainerHandle<M>, ContainerContext {

  private static final TypeName EXITED = TypeName.of("container exited");

  private final Engine engine;
  private final Machine<M> host;
  private final NodeId group;
  private final Machine<M> machine;
  private final ContainerCpu cpu;
  private final Runnable onRemoved;

  private @Nullable BiFunction<Context<M>, ContainerContext, Node<M>> program;
  private @Nullable Runnable exited;
  private boolean isStartRequested;
  private boolean isRemoved;

  /** The latest event that handled a further copy of a message. */
  private long duplicateEvent = -1;

  /** The number of active faults under which every new process fails at once. */
  private int holds;

  /** The number of active faults that hang the current process. */
  private int hangs;

  SimulatedContainer(
      World world,
      Machine<M> host,
      HostCpu cores,
      NodeId id,
      NodeId group,
      CpuLimits limits,
      Runnable onRemoved) {
    this.engine = world.engine();
    this.host = host;
    this.group = group;
    this.onRemoved = onRemoved;
    this.machine =
        new Machine<>(
            world,
            id,
            world.network().size(),
            context -> Objects.requireNonNull(program).apply(context, this),
            Optional.empty());
    this.cpu = new ContainerCpu(machine, engine, cores, limits, world.cpuMeter(group), id.key());
    machine.runIn(this);
  }

  @Override
  public void start(BiFunction<Context<M>, ContainerContext, Node<M>> next, Runnable whenExited) {
    if (machine.isUp() || isStartRequested || isRemoved) {
      throw new IllegalStateException(
          "cannot start the container " + machine.id() + ": it is running or has been removed");
    }
    program = next;
    exited = whenExited;
    isStartRequested = true;
    afterHandler(host, event -> startIfRequested(event.cause));
  }

  void startIfRequested(long cause) {
    if (isStartRequested) {
      isStartRequested = false;
      if (holds > 0) {
        processEnded();
      } else {
        machine.boot(cause);
      }
    }
  }

  @Override
  public void stop(long graceNanos) {
    int hostIncarnation = host.life();
    afterHandler(
        host,
        event -> {
          if (host.life() == hostIncarnation) {
            signal(graceNanos);
          }
        });
  }

  private void signal(long graceNanos) {
    if (machine.cancelStart()) {
      processEnded();
    } else {
      machine.stop(graceNanos);
    }
  }

  @Override
  public long cpuNanos() {
    return cpu.usedNanos();
  }

  @Override
  public void remove() {
    if (machine.isUp() || isStartRequested) {
      throw new IllegalStateException(
          "cannot remove the container " + machine.id() + " while it is running");
    }
    isRemoved = true;
    program = null;
    onRemoved.run();
  }

  @Override
  public void compute(long nanos, Runnable done) {
    cpu.run(nanos, done);
  }

  @Override
  public void exit() {
    long incarnation = machine.incarnation();
    afterHandler(
        machine,
        event -> {
          if (machine.incarnation() == incarnation) {
            machine.endProcess(Termination.EXIT);
          }
        });
  }

  void noteDuplicate() {
    duplicateEvent = machine.currentEvent();
  }

  @Override
  public boolean isHandlingDuplicate() {
    return duplicateEvent == machine.currentEvent();
  }

  @Override
  public double injectedErrorRate() {
    return machine.injectedErrorRate();
  }

  @Override
  public void errorInjected() {
    machine.count(NodeActivityKind.INJECTED_ERROR);
  }

  @Override
  public boolean isSlowed() {
    return machine.slowness() > 1;
  }

  private void afterHandler(Machine<M> acting, Receiver action) {
    engine.schedule(engine.now(), action).cause = acting.currentEvent();
  }

  /** Cleans up after a process, and tells the host. */
  void processEnded() {
    cpu.clear();
    for (; hangs > 0; hangs--) {
      machine.resume(0);
    }
    Runnable listener = exited;
    exited = null;
    int hostIncarnation = host.life();
    if (listener != null) {
      afterHandler(
          machine,
          event -> {
            if (host.life() == hostIncarnation) {
              host.call(event, EventKind.TIMER, EXITED, null, listener);
            }
          });
    }
  }

  void hostEnded(Termination how) {
    exited = null;
    isStartRequested = false;
    if (how == Termination.CRASH) {
      machine.crash();
    } else {
      machine.kill();
    }
  }

  void speedChanged() {
    cpu.paceChanged();
  }

  // Faults.

  /** Makes every new process fail at once, until the matching {@link #release}. */
  public void hold() {
    holds++;
  }

  public void release() {
    holds--;
  }

  /** Pauses the running process, and returns the action that resumes it. A restart ends a hang. */
  public LongConsumer hang() {
    int process = machine.life();
    hangs++;
    machine.pause();
    return cause -> {
      if (machine.life() == process) {
        hangs--;
        machine.resume(cause);
      }
    };
  }

  public Machine<M> machine() {
    return machine;
  }

  public NodeId group() {
    return group;
  }

  public boolean isRemoved() {
    return isRemoved;
  }

  Machine<M> host() {
    return host;
  }

  ContainerCpu cpu() {
    return cpu;
  }
}
