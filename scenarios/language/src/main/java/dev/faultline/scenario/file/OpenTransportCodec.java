package dev.faultline.scenario.file;

import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for the network of a system that retransmits by default. There, {@code tcp: false} differs
 * from omitting the key.
 */
record OpenTransportCodec(Codec<NetworkSection> keys) implements Codec<NetworkSection> {
  private static final String TCP = "tcp";

  @Override
  public String what() {
    return keys.what();
  }

  @Override
  public NetworkSection read(Value value) {
    NetworkSection read = keys.read(value);
    return value.get(TCP).isPresent() ? read.withStatedTransport() : read;
  }

  @Override
  public Tree write(NetworkSection value) {
    Tree.Mapping written = (Tree.Mapping) keys.write(value);
    return value.leavesTransportOpen()
        ? Tree.mapping(written.entries().stream().filter(each -> !each.key().equals(TCP)).toList())
        : written;
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return keys.schema(schemas);
  }
}
