/** What all real servers share as nodes: their clients, their log and their exit. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.server;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
