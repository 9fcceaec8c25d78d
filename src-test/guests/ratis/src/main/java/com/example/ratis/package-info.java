/** A key-value store on Apache Ratis, over gRPC and Netty. Only the adapter knows Faultline. */
package com.example.ratis;
