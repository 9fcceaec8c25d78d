package dev.faultline.service;

/**
 * @deprecated Use {@link ServiceRegistry}.
 */
@Deprecated
public final class Services extends ServiceRegistry {
  private Services() {}
}
