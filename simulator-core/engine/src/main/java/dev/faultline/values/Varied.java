package dev.faultline.values;

import java.util.List;
import org.apiguardian.api.API;

/** A setting that can list alternative values, for campaigns that vary the configuration. */
@API(status = API.Status.STABLE)
public interface Varied {
  /**
   * Returns plausible values of this setting for the given servers, which may or may not include
   * this value. The protocol may still reject some of them. Without any, the setting keeps its
   * value.
   *
   * @param servers at least one
   */
  List<? extends Varied> variants(List<NodeId> servers);
}
