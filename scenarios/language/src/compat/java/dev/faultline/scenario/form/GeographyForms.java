package dev.faultline.scenario.form;

import dev.faultline.network.Domains;
import java.nio.file.Path;

/**
 * @deprecated Use {@link GeographyCodecs}.
 */
@Deprecated
public record GeographyForms(Path folder, Roster roster, Domains domains) {
  public static Domains read(Value network, Roster roster) {
    return GeographyCodecs.read(network, roster);
  }

  public Forms forms() {
    return new Forms(new GeographyCodecs(folder, roster, domains).codecs());
  }

  public <R extends Record> RecordForm<R> addTo(RecordForm<R> network) {
    new GeographyCodecs(folder, roster, domains).addTo(network.fields);
    return network;
  }
}
