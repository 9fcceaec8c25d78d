/** Apache ZooKeeper as an unmodified program. The servers need no code here. */
package com.example.zookeeper;
