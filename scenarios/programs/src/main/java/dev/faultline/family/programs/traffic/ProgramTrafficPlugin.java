package dev.faultline.family.programs.traffic;

import dev.faultline.execution.TrafficDecoderPlugin;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.scenario.Scenario;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Shows the SQL statements, Redis commands and HTTP requests of programs in place of their bytes.
 */
public final class ProgramTrafficPlugin implements TrafficDecoderPlugin {

  @Override
  public Optional<Decoder> decoder(Scenario scenario, UnaryOperator<String> redaction) {
    return scenario.system().config() instanceof ProgramConfig
        ? Optional.of(new TcpDecoder(redaction))
        : Optional.empty();
  }
}
