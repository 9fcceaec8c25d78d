package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import java.util.List;

/** Servers that are started differently from the others. */
public record Role(
    @About("The servers that have this role.") List<NodeId> nodes, @Inline Launch launch) {

  @Defaults public static final Role DEFAULT = new Role(List.of(), Launch.DEFAULT);
}
