package dev.faultline.spark;

import dev.faultline.check.Invariant;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Recovery;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.testkit.ProbeProtocol.Message;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The probe's register, whose server misbehaves at its start in about one of eight seeds. */
public final class FragileProtocol implements Protocol<FragileProtocol.Config> {
  /** If set to a loopback port, the JVM's 30th set-up sends its process id there and waits. */
  static final String PAUSE_PORT = "fragile.pausePort";

  private static final AtomicInteger SET_UPS = new AtomicInteger();

  /** A random number of each seed that has leaked, because a campaign starts a seed repeatedly. */
  private static final Set<Long> LEAKS = ConcurrentHashMap.newKeySet();

  public enum Mode {
    SOUND,
    THROWING,
    LOOPING,
    EXITING,
    HOARDING,
    HALTING,
    LEAKING,
    ALWAYS_EXITING
  }

  public record Config(@About("How the server misbehaves.") Mode mode) {}

  @Override
  public String name() {
    return "fragile";
  }

  @Override
  public String about() {
    return "For tests of the Spark module.";
  }

  @Override
  public Config defaults() {
    return new Config(Mode.SOUND);
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public Deployment<Message> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    Integer port = Integer.getInteger(PAUSE_PORT);
    if (port != null && SET_UPS.incrementAndGet() == 30) {
      pause(port);
    }
    ProbeProtocol probe = new ProbeProtocol();
    return new Fragile(config.mode(), probe.deploy(probe.defaults(), nodes, flaw));
  }

  private static void pause(int port) {
    try (Socket test = new Socket(InetAddress.getLoopbackAddress(), port)) {
      new DataOutputStream(test.getOutputStream()).writeLong(ProcessHandle.current().pid());
      test.getInputStream().readAllBytes();
    } catch (IOException closed) {
      // The test pauses only the first JVM.
    }
  }

  private record Fragile(Mode mode, Deployment<Message> probe) implements Deployment<Message> {
    @Override
    public Node<Message> node(Context<Message> context) {
      return new Server(mode, context, probe.node(context));
    }

    @Override
    public Client<Message, ?, ?> client(String service, Context<Message> context) {
      return probe.client(service, context);
    }

    @Override
    public List<Invariant> invariants() {
      return probe.invariants();
    }

    @Override
    public FaultBudget budget() {
      return probe.budget();
    }

    @Override
    public Recovery recovery() {
      return probe.recovery();
    }
  }

  private record Server(Mode mode, Context<Message> context, Node<Message> probe)
      implements Node<Message> {
    @Override
    public void start() {
      if (context.random().nextInt(0, 8) == 0 || mode == Mode.ALWAYS_EXITING) {
        misbehave();
      }
      probe.start();
    }

    private void misbehave() {
      switch (mode) {
        case SOUND -> {}
        case THROWING -> throw new IllegalStateException("fragile");
        case LOOPING -> {
          while (true) {
            Thread.onSpinWait();
          }
        }
        case EXITING, ALWAYS_EXITING -> System.exit(0);
        case HOARDING -> throw new OutOfMemoryError("for the test");
        case HALTING -> Runtime.getRuntime().halt(9);
        case LEAKING -> {
          LEAKS.add(context.random().nextLong());
          if (LEAKS.size() > 1) {
            throw new OutOfMemoryError("after an earlier seed");
          }
        }
      }
    }

    @Override
    public void receive(NodeId from, Message message) {
      probe.receive(from, message);
    }

    @Override
    public Record view() {
      return probe.view();
    }
  }
}
