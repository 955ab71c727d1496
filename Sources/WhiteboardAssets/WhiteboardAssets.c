#include "WhiteboardAssets.h"
