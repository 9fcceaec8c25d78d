package dev.faultline.scenario.fault;

import dev.faultline.fault.ConnectionReset;
import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.capability.SocketDeployment;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Describes the {@code reset} fault, which breaks one connection before a response. */
record ConnectionResetDescriptor() implements FaultDescriptor<Effect> {

  private record ResetKeys(
      @About("The nodes that open the connection and send the request; all if omitted.")
          List<NodeId> from,
      @About("The nodes that accept the connection and respond; all if omitted.") List<NodeId> to,
      @About("The port on which they accept it; any if omitted.") Optional<Integer> port) {

    static ResetKeys of(Effect effect) {
      ConnectionReset reset = (ConnectionReset) effect;
      return new ResetKeys(reset.from(), reset.to(), reset.port());
    }

    Effect effect() {
      return new ConnectionReset(from, to, port);
    }
  }

  @Override
  public String about() {
    return "Resets one TCP connection of a program after a request, in place of its response.";
  }

  @Override
  public Codec<Effect> codec(FaultCodecs codecs) {
    return codecs
        .anyBetween(ResetKeys.class)
        .with("from", codecs.all().nodes())
        .with("to", codecs.all().nodes())
        .orElse("from", List.of())
        .orElse("to", List.of())
        .with("port", Codecs.count(1, ConnectionReset.MAX_PORT))
        .as(ResetKeys::effect, ResetKeys::of);
  }

  /**
   * Nothing says who calls whom, so at most one side is named. Naming one keeps a busy link from
   * taking every reset.
   */
  @Override
  public Effect draw(FaultParameterSource parameters, SeededRandom random) {
    List<NodeId> servers = parameters.scene().servers();
    List<NodeId> one = List.of(random.at("server").pick(servers));
    boolean namesCaller = servers.size() > 1 && random.at("namesCaller").chance(0.2);
    boolean namesCallee = !namesCaller && random.at("namesCallee").chance(0.75);
    return new ConnectionReset(
        namesCaller ? one : List.of(), namesCallee ? one : List.of(), Optional.empty());
  }

  @Override
  public long shrinkCost(Effect effect) {
    return 4;
  }

  @Override
  public boolean isSupported(Deployment<?> system, boolean upgradable) {
    return system.capability(SocketDeployment.class).isPresent();
  }

  @Override
  public String whyNever(String protocol) {
    return protocol
        + " has no sockets, which this fault needs; to lose a response, use 'drop' with its message";
  }
}
