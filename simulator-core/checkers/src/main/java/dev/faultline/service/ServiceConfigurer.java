package dev.faultline.service;

import org.apiguardian.api.API;

/** A deployment that adapts its service to its settings, such as the columns of its table. */
@API(status = API.Status.STABLE)
public interface ServiceConfigurer {
  /** Returns the service to use in place of the installed one, with the same kinds of operation. */
  Service configure(Service service);
}
