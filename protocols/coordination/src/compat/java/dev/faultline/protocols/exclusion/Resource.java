package dev.faultline.protocols.exclusion;

import dev.faultline.node.Context;

/**
 * @deprecated Use {@link FencedResourceServer}.
 */
@Deprecated
public final class Resource extends FencedResourceServer {
  public Resource(Context<ResourceMessage> context, Fence fence) {
    super(context, fence);
  }

  public Resource(Context<ResourceMessage> context, Fence fence, int compactEvery) {
    super(context, fence, compactEvery);
  }
}
