#if Whiteboard
  import FlyingFox
#endif
