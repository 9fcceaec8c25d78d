package dev.faultline.values;

import java.util.List;
import org.apiguardian.api.API;

/** A setting that knows which others could stand in its place, for campaigns that try many. */
@API(status = API.Status.STABLE)
public interface Varied {
  /**
   * Settings of the same kind that suggest themselves for a system of these servers, this one among
   * them or not. The protocol may still refuse one.
   *
   * @param servers at least one
   */
  List<? extends Varied> variants(List<NodeId> servers);
}
