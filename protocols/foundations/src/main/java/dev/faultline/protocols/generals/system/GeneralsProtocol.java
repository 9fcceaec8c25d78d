package dev.faultline.protocols.generals.system;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.generals.AgreementService;
import dev.faultline.protocols.generals.ByzantineAgreementRules;
import dev.faultline.protocols.generals.GeneralsConfig;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocol {@code generals}: Byzantine agreement with oral or signed messages. */
@BuiltInProtocol(GeneralsProtocol.NAME)
public final class GeneralsProtocol extends DeclaredProtocol<GeneralsConfig> {
  static final String NAME = "generals";

  /** Enough for OM(4) with 13 generals. */
  private static final long MAX_MESSAGES = 200_000;

  public GeneralsProtocol() {
    super(
        GeneralsFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "Byzantine agreement in synchronous rounds, with oral or signed messages (Lamport, Shostak and Pease, 1982).")
                .services(AgreementService.NAME)
                .tiers(new Tier("servers", 'n', 4, 1))));
  }

  @Override
  public GeneralsConfig defaults() {
    return GeneralsConfig.DEFAULT;
  }

  @Override
  public GeneralsConfig defaults(Duration roundTrip) {
    GeneralsConfig usual = defaults();
    Duration round = Waits.fitting(usual.round(), 4, roundTrip);
    return new GeneralsConfig(
        usual.algorithm(),
        usual.maxTraitors(),
        Collections.min(List.of(round, GeneralsConfig.MAX_ROUND)));
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public List<InactiveSetting> inactiveSettings(GeneralsConfig config, RunSettings run) {
    return Stream.concat(
            InactiveSetting.unless(config.isSigned(), "algorithm: signed", "Y02"),
            InactiveSetting.unless(!config.isSigned(), "algorithm: oral", "Y03"))
        .toList();
  }

  @Override
  public void checkUpgrade(GeneralsConfig config, GeneralsConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change any setting: the generals must run the same rounds");
    }
  }

  @Override
  public Deployment<?> deploy(GeneralsConfig config, List<NodeId> nodes, Optional<String> flaw) {
    checkSize(config, nodes.size());
    return GeneralsDeployment.of(
        config, List.copyOf(nodes), rules(flaw, ByzantineAgreementRules::new));
  }

  private static void checkSize(GeneralsConfig config, int generals) {
    if (generals < 2 || generals > GeneralsConfig.MAX_GENERALS) {
      throw new IllegalArgumentException(
          "nodes: expected 2 to " + GeneralsConfig.MAX_GENERALS + " generals, got " + generals);
    }
    if (config.maxTraitors() > generals - 2) {
      throw new IllegalArgumentException(
          "maxTraitors: expected at most "
              + (generals - 2)
              + " for "
              + generals
              + " generals, got "
              + config.maxTraitors());
    }
    if (!config.isSigned() && config.oralMessages(generals) > MAX_MESSAGES) {
      throw new IllegalArgumentException(
          "maxTraitors: an oral agreement of "
              + generals
              + " generals would take "
              + config.oralMessages(generals)
              + " messages, and the limit is "
              + MAX_MESSAGES
              + "; lower it, or use algorithm: signed");
    }
  }
}
