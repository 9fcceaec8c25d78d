package dev.faultline.campaign.likelihood;

import dev.faultline.check.Invariant;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node that draws a value at each of 60 ticks, and throws at the last one if two of the values
 * were small. A failing run therefore has the shares 10 %, 50 % and 100 %.
 */
final class CoinProtocol implements Protocol<CoinProtocol.Config> {
  /** The events of the two decisive ticks; event 1 is the start. */
  static final long FIRST_COIN = 21;

  static final long SECOND_COIN = 46;

  public record Config() {}

  private record View(long event) {}

  @Override
  public String name() {
    return "coins";
  }

  @Override
  public String about() {
    return "Fails with a known probability.";
  }

  @Override
  public Config defaults() {
    return new Config();
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public Deployment<Record> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Deployment<>() {
      @Override
      public Node<Record> node(Context<Record> context) {
        return new Ticker(context);
      }

      @Override
      public Client<Record, ?, ?> client(String service, Context<Record> context) {
        throw new UnsupportedOperationException("no clients");
      }

      @Override
      public List<Invariant> invariants() {
        return List.of();
      }

      @Override
      public FaultBudget budget() {
        return FaultBudget.majority(1);
      }

      @Override
      public Recovery recovery() {
        return new Recovery(
            new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(1), 1);
      }
    };
  }

  private static final class Ticker implements Node<Record> {
    private final Context<Record> context;
    private final Timer timer;
    private long event = 1;
    private boolean fails = true;

    Ticker(Context<Record> context) {
      this.context = context;
      this.timer = context.timer("tick", this::tick);
    }

    @Override
    public void start() {
      timer.restart(1_000_000);
    }

    private void tick() {
      event++;
      double value = context.random().nextDouble();
      fails &= value < (event == FIRST_COIN ? 0.2 : event == SECOND_COIN ? 0.5 : 1);
      if (event <= 60) {
        timer.restart(1_000_000);
      } else if (fails) {
        throw new IllegalStateException("both values were small");
      }
    }

    @Override
    public void receive(NodeId from, Record message) {}

    @Override
    public Record view() {
      return new View(event);
    }
  }
}
